/**
 * The controller of `windrose kubernetes`: it watches a cluster, and sends the addresses of annotated objects to the control API.
 *
 * Read `controller.ts` first. `informer.ts` follows the API server, `objects.ts` keeps what matters of each object, and
 * `plan-lists.ts` turns objects into lists.
 */
export { Controller, type ControllerStats } from './controller.ts'
export { resolveWith } from './load-balancer-names.ts'
export { loadKubeconfig } from './load-kubeconfig.ts'
export type { Recipient } from './sender.ts'
