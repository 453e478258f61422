"""Run the whole platform on one machine. The code calls such a local installation a profile."""
