import { LossPredictor } from '@windrose/guarantees'
import type { Fleet } from '../fleet.ts'
import { predictLosses, predictLossOfStores, stateBeforeLoss } from '../problems/survival.ts'

const predictorOf = (fleet: Fleet) => new LossPredictor(fleet.endpointIndex.configuration, stateBeforeLoss(fleet, []))

export const lossesOfSites = (fleet: Fleet, self: { vantage: string; name: string }) =>
  predictLosses(fleet, predictorOf(fleet), self)

export const lossOfStores = (fleet: Fleet) => predictLossOfStores(fleet, predictorOf(fleet))
