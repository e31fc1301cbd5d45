"""The modules of as-collected."""
