import type { Store } from '@windrose/store'
import type { Metric } from './metric.ts'

/** The metric of the connection to each store, for servers and for agents that run without a server. */
export const STORE_UP: Metric<{ readonly stores: readonly Pick<Store, 'label' | 'link'>[] }> = {
  name: 'windrose_store_up',
  type: 'gauge',
  labelNames: ['store'],
  help: '1 while a store can be reached, else 0.',
  collect: ({ stores }) => stores.map(({ label, link }) => ({ labels: { store: label }, value: link.up ? 1 : 0 })),
}
