"""The modules of who-is-back."""
