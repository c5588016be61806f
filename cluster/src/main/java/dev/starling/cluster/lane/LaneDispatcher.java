package dev.starling.cluster.lane;

import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import com.typesafe.config.Config;
import java.util.concurrent.ThreadFactory;

/**
 * The executor configurator named by the {@code executor} setting of the learners' Akka dispatcher.
 * Akka creates it by reflection and passes only configuration, so it finds the node's lanes through
 * a key that the node writes into the configuration.
 */
public final class LaneDispatcher extends ExecutorServiceConfigurator {
  /** Configuration path at which the node writes the key of its {@link LaneGroup}. */
  public static final String LANES_KEY = "starling.lanes-key";

  private final LaneExecutor executor;

  /** Called by Akka. */
  public LaneDispatcher(Config config, DispatcherPrerequisites prerequisites) {
    super(config, prerequisites);
    executor =
        new LaneExecutor(LaneGroup.byKey(prerequisites.settings().config().getString(LANES_KEY)));
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory factory) {
    return () -> executor;
  }
}
