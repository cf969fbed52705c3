import type { Server } from '@windrose/core'
import { watchReceivers } from './receiver-problems.ts'
import { Receivers } from './receivers.ts'
import { addTestRoute } from './test-route.ts'

/** Starts the receivers of a server, with their problems and their test. */
export function startReceivers(server: Server): Receivers {
  const onResult = watchReceivers(server)
  addTestRoute(server, onResult)
  return new Receivers(server, onResult)
}
