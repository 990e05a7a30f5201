"""Compares nacoscope's answers with what real clusters did. See Tests/accuracy/README.md."""
