"""Explanations of a walk's risk, written with language models, and cost control for the models."""
