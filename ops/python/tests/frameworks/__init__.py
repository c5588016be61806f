"""Tests of the integrations with Lightning, Transformers and Accelerate."""
