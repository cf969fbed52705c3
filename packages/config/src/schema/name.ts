import * as z from 'zod'

/** The name of a site, check or service: a key that other parts of the file refer to. */
export const nameSchema = z
  .string()
  .max(63, { error: 'a name has at most 63 characters' })
  .regex(/^[A-Za-z0-9][A-Za-z0-9_.-]*$/, {
    error: 'not a name\na name is made of letters, digits, "_", "-" and ".", and starts with a letter or digit',
  })
  .meta({ title: 'name' })

/** A service, or its pool at one site: `web`, `web/fra`. */
export const serviceReferenceSchema = z
  .string()
  .max(127)
  .regex(/^[A-Za-z0-9][A-Za-z0-9_.-]*(\/[A-Za-z0-9][A-Za-z0-9_.-]*)?$/, {
    error: 'not a service\nthe name of a service, or SERVICE/SITE for its pool at one site',
  })
  .meta({ title: 'service' })

/** Some text that must not be empty. */
export const textSchema = z.string().min(1, { error: 'must not be empty' })

// Texts that are read when the configuration is compiled. A title is the name of a type in the reference of the keys.

/** A file or folder, relative to the file that names it. */
export const pathSchema: z.ZodString = textSchema.meta({ title: 'path' })

/** An IPv4 or IPv6 address. */
export const addressSchema: z.ZodString = textSchema.meta({ title: 'address' })

/** An address with its port. */
export const socketSchema: z.ZodString = textSchema.meta({ title: 'address:port' })

/** The address of a DNS server, whose port may be left out. */
export const dnsServerSchema: z.ZodString = textSchema.meta({ title: 'DNS server' })

/** An IPv4 or IPv6 network. */
export const prefixSchema: z.ZodString = textSchema.meta({ title: 'prefix' })

/** A name in the DNS. */
export const domainSchema: z.ZodString = textSchema.meta({ title: 'domain name' })

/** A file of `local_dir`, on whatever machine probes. */
export const localFileSchema = z
  .string()
  .regex(/^(?!\.\.?$)[^/\0]+$/, {
    error:
      'expected a file name without "/"\nput the file into the local_dir of each server and agent: the check finds it there',
  })
  .meta({ title: 'local file' })

/** A whole number within bounds, both allowed. */
export const integerBetween = (min: number, max: number) => z.int().min(min).max(max)

/** On or off. YAML 1.2 reads `on` as a word and `true` as a truth value: both are understood. */
export const switchSchema = z
  .union([z.boolean(), z.enum(['on', 'off'])], { error: 'expected on or off' })
  .transform((value) => value === true || value === 'on')
  .meta({ title: 'switch' })

/** A distance in whole kilometres. `example` is shown with an error. */
export function kilometresSchema(example: string): z.ZodType<number> {
  const error = `expected a distance in kilometres, whole and above 0\nfor example ${example}`
  return z
    .string({ error })
    .regex(/^[1-9][0-9]{0,4} ?km$/, { error })
    .transform((text) => Number.parseInt(text, 10))
}
