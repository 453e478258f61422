"""Import of police crime files, and moderation of incidents that people report."""
