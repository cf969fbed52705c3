/** What a compiled service has of the defaults that decide its answers. */
interface Defaults<Service> {
  readonly implied?: { readonly answers: boolean; readonly missingFamily: boolean }
  readonly pools: readonly { readonly nested?: { readonly service: Service } }[]
}

/**
 * A service as it answered at a time that the history records in this format. Format 1 is that of 0.1.0 to 0.7.0: weights only ordered
 * an answer, IPv4 always chose the site, and a pool below `panic` lost all its clients.
 */
export function asServedIn<Service extends Defaults<Service>>(format: number, service: Service): Service {
  if (format > 1) return service
  const { implied, pools } = service
  return {
    ...service,
    ...(implied?.answers && { answers: Number.POSITIVE_INFINITY }),
    ...(implied?.missingFamily && { missingFamily: 'same_site' }),
    movesAllBelowPanic: true,
    pools: pools.map((pool) =>
      pool.nested === undefined
        ? pool
        : { ...pool, nested: { ...pool.nested, service: asServedIn(format, pool.nested.service) } },
    ),
  }
}
