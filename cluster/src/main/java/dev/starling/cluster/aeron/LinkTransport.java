package dev.starling.cluster.aeron;

/** The transport that carries the frames from one node to another. */
public enum LinkTransport {
  /** Aeron's IPC, between nodes that share a media driver. */
  SHARED_MEMORY,
  TCP,
  UDP
}
