/**
 * The controller of `windrose kubernetes`: it watches a cluster, and sends the addresses of annotated objects to the control API.
 *
 * Read `controller.ts` first. `objects.ts` has the annotations, `plan-lists.ts` turns objects into lists, and `informer.ts` follows
 * the API server.
 */
export { Controller, type ControllerStats } from './controller.ts'
export { resolveWith } from './load-balancer-names.ts'
export { loadKubeconfig } from './load-kubeconfig.ts'
export type { Recipient } from './sender.ts'
