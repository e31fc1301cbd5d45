"""The modules of every-rule/score."""
