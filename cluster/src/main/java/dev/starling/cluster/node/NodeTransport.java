package dev.starling.cluster.node;

import dev.starling.cluster.AdvertisedAddress;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.aeron.NodeDriver;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.aeron.SharedDriver;
import java.security.SecureRandom;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemNanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's media driver and data plane. A standalone node embeds its driver; a node of a multi-node
 * cluster uses its machine's shared driver.
 */
record NodeTransport(NodeDriver driver, DataPlane plane, Route route) implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeTransport.class);

  /**
   * Opens the data plane of a node, with an embedded or a shared driver.
   *
   * @param key unique to this node
   */
  static NodeTransport open(NodeSettings settings, String key, ErrorHandler faults) {
    NodeDriver driver = driver(settings, key, faults);
    try {
      Route route = route(settings, driver);
      DataPlane plane =
          new DataPlane(driver, route, settings.mtu(), SystemNanoClock.INSTANCE, faults);
      return new NodeTransport(driver, plane, route);
    } catch (RuntimeException | Error fault) {
      CloseHelper.quietClose(driver);
      throw fault;
    }
  }

  private static Route route(NodeSettings settings, NodeDriver driver) {
    int streamBase = 1 + new SecureRandom().nextInt(Route.STREAM_BASES - 1);
    if (driver instanceof SharedDriver shared) {
      long availableBytes = shared.requireBudget().availableBytes();
      int dataPort = dataPort(settings);
      HostPort outside =
          settings
              .advertised()
              .map(AdvertisedAddress::data)
              .orElseGet(() -> new HostPort(settings.host(), dataPort));
      return new Route(
              settings.name(),
              settings.host(),
              shared.key(),
              dataPort,
              streamBase,
              settings.lanes(),
              availableBytes,
              outside.host(),
              outside.port(),
              settings.mtu())
          .withTransport(settings.transport())
          .withExtraLanes(settings.extraLanes());
    }
    return Route.local(settings.name(), settings.host(), streamBase, settings.lanes())
        .withExtraLanes(settings.extraLanes());
  }

  private static int dataPort(NodeSettings settings) {
    IdleStrategy idle = new SleepingMillisIdleStrategy(DataPort.CHECK_MILLIS);
    return DataPort.await(settings.host(), settings.dataPort(), idle::idle, LOG::warn);
  }

  private static NodeDriver driver(NodeSettings settings, String key, ErrorHandler faults) {
    if (!settings.standing()) {
      return EmbeddedDriver.launch(settings.aeronDirectory(), key, settings.lanes(), faults);
    }
    return new SharedDriver(
        settings.aeronDirectory(),
        settings.cluster(),
        settings.host(),
        settings.lanes(),
        settings.mtu(),
        SystemNanoClock.INSTANCE);
  }

  String aeronDirectory() {
    return driver.directory();
  }

  /** Closes all streams. The lanes must have stopped. */
  @Override
  public void close() {
    CloseHelper.closeAll(plane, driver);
  }
}
