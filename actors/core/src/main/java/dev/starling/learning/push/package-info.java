/** Push gossip, the default: a model goes one way, and is mixed frame by frame as it comes. */
package dev.starling.learning.push;
