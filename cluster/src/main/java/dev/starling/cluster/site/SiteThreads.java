package dev.starling.cluster.site;

/**
 * Starts the threads of sites and of their clients, none of which keeps the JVM alive. Stateless.
 */
final class SiteThreads {
  private SiteThreads() {}

  static Thread create(String name, Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    return thread;
  }

  static Thread start(String name, Runnable work) {
    Thread thread = create(name, work);
    thread.start();
    return thread;
  }
}
