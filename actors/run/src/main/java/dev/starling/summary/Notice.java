package dev.starling.summary;

/** A key whose value another key selected, or {@code gossip.control} if the controller is off. */
public record Notice(String key, String value, String reason) {}
