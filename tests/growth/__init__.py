"""Work costs what it touches, and not what is stored. CONTRIBUTING.md describes this test."""
