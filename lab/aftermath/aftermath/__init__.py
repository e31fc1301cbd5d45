"""The generator and the checks of lab/aftermath/score."""
