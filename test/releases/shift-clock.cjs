// Preloaded into windrose and its threads: sets the time of day back, because history, pushes and ACME records expire.
const RealDate = Date
const shiftMs = Number(process.env.CLOCK_SHIFT_MS)
const now = () => RealDate.now() - shiftMs
globalThis.Date = new Proxy(RealDate, {
  construct: (target, args, newTarget) => Reflect.construct(target, args.length === 0 ? [now()] : args, newTarget),
  get: (target, key) => (key === 'now' ? now : target[key]),
})
