"""Work costs what it touches, and not what is stored. tests/README.md describes this test."""
