"""The cases and the checks of lab/on-call/score."""
