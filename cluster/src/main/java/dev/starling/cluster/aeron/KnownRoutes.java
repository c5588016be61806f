package dev.starling.cluster.aeron;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * The route table of a data plane. A route keeps its index permanently, because lanes and
 * directories store it. Modified under the data plane's lock; any thread may look up an index or
 * the wanted routes.
 */
final class KnownRoutes {
  private volatile List<Route> routes = List.of();
  private volatile List<Route> wanted = List.of();
  private final BitSet missing = new BitSet();

  /** Returns the index of a route, or -1 if it was never added. */
  int indexOf(Route route) {
    return routes.indexOf(route);
  }

  boolean has(int node) {
    return node >= 0 && node < routes.size();
  }

  Route get(int node) {
    return routes.get(node);
  }

  /** Returns the routes that frames should currently be sent on. */
  List<Route> wanted() {
    return wanted;
  }

  boolean isWanted(Route route) {
    return wanted.contains(route);
  }

  /** Returns the index that a route has, or would get if added. */
  int indexFor(Route route) {
    int node = indexOf(route);
    return node >= 0 ? node : routes.size();
  }

  /** Marks a route that was not wanted as wanted, and as having no streams yet. */
  int add(Route route) {
    int node = indexFor(route);
    if (node == routes.size()) {
      routes = with(routes, route);
    }
    wanted = with(wanted, route);
    missing.set(node);
    return node;
  }

  /** Puts {@code next} in the place of a wanted route, whose index and streams it keeps. */
  void replace(Route route, Route next) {
    routes = routes.stream().map(each -> each.equals(route) ? next : each).toList();
    wanted = wanted.stream().map(each -> each.equals(route) ? next : each).toList();
  }

  /** Marks a route as no longer wanted. The route keeps its index. */
  void remove(Route route) {
    wanted = wanted.stream().filter(each -> !each.equals(route)).toList();
    missing.clear(indexOf(route));
  }

  void onOpened(int node) {
    missing.clear(node);
  }

  /** Records that all wanted routes have lost their streams. */
  void onOutage() {
    wanted.forEach(route -> missing.set(indexOf(route)));
  }

  /** Returns the indices of the wanted routes that have no streams. */
  List<Integer> missing() {
    return missing.stream().boxed().toList();
  }

  private static List<Route> with(List<Route> routes, Route route) {
    List<Route> grown = new ArrayList<>(routes);
    grown.add(route);
    return List.copyOf(grown);
  }
}
