import * as z from 'zod'
import { integerBetween, localFileSchema, switchSchema, textSchema } from './name.ts'
import { numeralSchema } from './numeral.ts'

export const tlsSchema = z
  .union(
    [
      switchSchema,
      z.strictObject({
        verify: switchSchema.optional().describe('Whether the certificate must be valid for the name. On by default.'),
        server_name: textSchema
          .optional()
          .describe('The name that is sent (SNI) and that the certificate must carry. By default `host`.'),
        ca: localFileSchema
          .optional()
          .describe("Certificate authorities to trust instead of the system's: a PEM file in `health.local_dir`."),
        cert: localFileSchema
          .optional()
          .describe('The client certificate with its intermediates: a PEM file in `health.local_dir`.'),
        key: localFileSchema.optional().describe('The key of `cert`: a PEM file in `health.local_dir`.'),
        min_version: numeralSchema(['1.2', '1.3']).optional().describe('The lowest TLS version. By default 1.2.'),
        max_version: numeralSchema(['1.2', '1.3']).optional().describe('The highest TLS version. By default 1.3.'),
        min_days_left: integerBetween(0, 3650)
          .optional()
          .describe(
            'The endpoint is degraded when its certificate expires in fewer days. By default 14, at most a third of its lifetime; 0 turns this off.',
          ),
      }),
    ],
    { error: 'expected on, off, or a mapping of its options' },
  )
  .describe('https, tls, tcp, dns, grpc, redis, postgres, mysql: use TLS, and check the certificate in this way.')
