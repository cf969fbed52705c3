/**
 * Moves the value of an ACME record behind `--` if it begins with a dash, as one in 64 does: it would be read as an option. ACME
 * clients do not do this for their hooks.
 */
export function separateAcmeValue(args: readonly string[]): readonly string[] {
  const value = args.find((one) => /^-[\w-]{42}$/.test(one))
  if (args[0] !== 'acme' || value === undefined || args.includes('--')) return args
  return [...args.filter((one) => one !== value), '--', value]
}
