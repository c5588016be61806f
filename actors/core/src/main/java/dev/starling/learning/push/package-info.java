/** Push gossip, the default: a model is sent one way, and is mixed frame by frame on arrival. */
package dev.starling.learning.push;
