"""Compares nacoscope's answers with what real clusters did. See accuracy/README.md."""
