/**
 * Carries Aeron's packets over TCP, through the media driver's own endpoint interfaces.
 *
 * <p>Aeron's UDP transport costs one system call per packet of about 1.4 kB, and repairs one gap
 * per round trip. Over TCP a packet has up to 64 kB, and the kernel does segmentation, congestion
 * control and loss recovery. Everything above the endpoints is unchanged: logs, flow control,
 * status messages and NAKs.
 *
 * <p>A sending driver opens one connection to each receiving data port, and all its streams to that
 * port share the connection. It first writes a {@code Hello}. After that, each packet in either
 * direction is a record: its length as a little-endian {@code long}, then its bytes.
 *
 * <p>{@link dev.starling.cluster.aeron.tcp.TcpTransport} installs the endpoints in a driver, whose
 * single thread then runs all of them. {@link dev.starling.cluster.aeron.tcp.Ping} and {@link
 * dev.starling.cluster.aeron.tcp.UnsentLimit} are also used in the node's process.
 *
 * <p>Two APIs used here are not public, so check them before upgrading Aeron or the JDK: {@code
 * MediaDriver.Context.driverConductorProxy}, and {@code sun.nio.ch.Net} in {@code TcpOptions}.
 */
package dev.starling.cluster.aeron.tcp;
