/**
 * The features that take clients off a target on purpose: overrides, deploys, drills and drains by alerts.
 *
 * Read `overrides/overrides.ts` first. Each folder is a feature, and the file with its name starts it.
 */

export { startAlertDrains } from './alert-drains/alert-drains.ts'
export { startDeploys } from './deploys/deploys.ts'
export { startDrills } from './drills/drills.ts'
export { withDrainObstacles } from './overrides/obstacles/incident-obstacles.ts'
export { OverrideReach } from './overrides/override-reach.ts'
export { startOverrides } from './overrides/overrides.ts'
