/**
 * The live web page for watching a run in a browser.
 *
 * <p>{@code RunBoard} collects a run's state from any thread, and {@code SharedSnapshot} serializes
 * it once a second for all viewers. {@code WatchServer} streams the snapshots and serves the page's
 * static files. All names are sent as JSON, and the page inserts them as text, never as markup.
 */
package dev.starling.ops.web;
