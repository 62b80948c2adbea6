package io.flotilla.cluster.planner;

import io.flotilla.cluster.placement.Plan;
import io.flotilla.cluster.placement.Survey;

/** What the planner sees, and what it will do about it. */
public record Overview(Survey survey, Plan plan) {}
