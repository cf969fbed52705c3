/** The fields of all watched kinds that the controller reads. The API server has validated their types. */
export interface Manifest {
  /** The items of a list have it only if they are custom resources. */
  readonly apiVersion?: string
  readonly metadata: {
    readonly namespace: string
    readonly name: string
    readonly uid: string
    readonly resourceVersion: string
    readonly deletionTimestamp?: string
    readonly annotations?: Readonly<Record<string, string>>
    readonly labels?: Readonly<Record<string, string>>
  }
  readonly spec?: {
    readonly type?: string
    readonly selector?: Readonly<Record<string, string>>
    readonly defaultBackend?: IngressBackend
    readonly rules?: readonly {
      readonly host?: string
      readonly http?: { readonly paths: readonly { readonly backend: IngressBackend }[] }
      readonly backendRefs?: readonly (ObjectRef & { readonly weight?: number })[]
    }[]
    readonly hostnames?: readonly string[]
    readonly parentRef?: ObjectRef
    readonly parentRefs?: readonly ParentRef[]
    readonly listeners?: readonly GatewayListener[]
  }
  readonly status?: WithConditions & {
    readonly loadBalancer?: { readonly ingress?: readonly { readonly ip?: string; readonly hostname?: string }[] }
    readonly addresses?: readonly { readonly type?: string; readonly value: string }[]
    readonly parents?: readonly (WithConditions & { readonly parentRef: ParentRef })[]
    readonly listeners?: readonly (WithConditions & { readonly name: string })[]
  }
  readonly endpoints?: readonly { readonly conditions?: { readonly ready?: boolean } }[] | null
}

/** A status that has conditions. */
export interface WithConditions {
  readonly conditions?: readonly { readonly type: string; readonly status: string }[]
}

/** Where a rule of an Ingress sends its requests. */
export interface IngressBackend {
  readonly service?: { readonly name: string; readonly port?: { readonly name?: string } }
}

interface ObjectRef {
  readonly group?: string
  readonly kind?: string
  readonly namespace?: string
  readonly name: string
}

/** A reference from a route to a Gateway or a ListenerSet, or to one of its listeners. */
export interface ParentRef extends ObjectRef {
  readonly sectionName?: string
  readonly port?: number
}

/** A listener of a Gateway or a ListenerSet. */
export interface GatewayListener {
  readonly name: string
  readonly port: number
  readonly protocol: string
  readonly hostname?: string
  readonly allowedRoutes?: {
    readonly kinds?: readonly { readonly group?: string; readonly kind: string }[]
    readonly namespaces?: { readonly from?: string; readonly selector?: LabelSelector }
  }
}

/** A selector of Kubernetes for objects by their labels. */
export interface LabelSelector {
  readonly matchLabels?: Readonly<Record<string, string>>
  readonly matchExpressions?: readonly {
    readonly key: string
    readonly operator: string
    readonly values?: readonly string[]
  }[]
}
