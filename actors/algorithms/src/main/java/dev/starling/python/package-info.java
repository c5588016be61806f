/**
 * Runs a user's Python code in worker processes. {@link dev.starling.python.PythonCode} names the
 * code, and {@link dev.starling.python.PythonWorker} calls it. The worker's side is the Python
 * package {@code starling_worker}, which Python imports from the folder {@code python} of this
 * module's jar. That folder also has the package {@code starling}, which the worker uses. The
 * source of both is in {@code ops/python}.
 */
package dev.starling.python;
