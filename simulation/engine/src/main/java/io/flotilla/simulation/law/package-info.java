/** The laws of Raft: Figure 3 of the paper, and what clients rely on. Each class checks one law for a whole cluster after every step. */
package io.flotilla.simulation.law;
