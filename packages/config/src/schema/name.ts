import * as z from 'zod'

/** The name of a site, check or service: a key that other parts of the file refer to. */
export const nameSchema = z
  .string()
  .max(63, { error: 'a name has at most 63 characters' })
  .regex(/^[A-Za-z0-9][A-Za-z0-9_.-]*$/, {
    error: 'not a name\na name is made of letters, digits, "_", "-" and ".", and starts with a letter or digit',
  })

/** A service, or its pool at one site: `web`, `web/fra`. */
export const serviceReferenceSchema = z
  .string()
  .max(127)
  .regex(/^[A-Za-z0-9][A-Za-z0-9_.-]*(\/[A-Za-z0-9][A-Za-z0-9_.-]*)?$/, {
    error: 'not a service\nthe name of a service, or SERVICE/SITE for its pool at one site',
  })

/** Some text that must not be empty. */
export const textSchema = z.string().min(1, { error: 'must not be empty' })

/** A file of `local_dir`, on whatever machine probes. */
export const localFileSchema = z.string().regex(/^(?!\.\.?$)[^/\0]+$/, {
  error:
    'expected a file name without "/"\nput the file into the local_dir of each server and agent: the check finds it there',
})

/** A whole number within bounds, both allowed. */
export const integerBetween = (min: number, max: number) => z.int().min(min).max(max)

/** On or off. YAML 1.2 reads `on` as a word and `true` as a truth value: both are understood. */
export const switchSchema = z
  .union([z.boolean(), z.enum(['on', 'off'])], { error: 'expected on or off' })
  .transform((value) => value === true || value === 'on')
