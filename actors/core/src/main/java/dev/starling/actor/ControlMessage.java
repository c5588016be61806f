package dev.starling.actor;

/**
 * Marker interface for control-plane messages between nodes. All of them are registered with the
 * Kryo serializer, and none carries model parameters.
 */
public interface ControlMessage {}
