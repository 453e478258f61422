"""`/track`: positions and SOS calls from tracker apps, such as Traccar Client and OwnTracks."""
