import { CibError } from '../../result/error.js';
import type { Element } from '../../xml/element.js';
import type { Resource } from '../model/resource.js';
import type { InitialFields } from '../resource-base.js';

/**
 * Creates a child resource from its element.
 * @param instance the clone instance number, which its descendants share
 * @returns undefined if its configuration is invalid, which is logged
 */
export type Build = (element: Element, parent: Resource, instance?: string) => Resource | undefined;

/** How a kind of resource is read from its element. */
export interface KindReader<R extends Resource = Resource> {
  /** A resource with this kind's defaults. */
  create(fields: InitialFields): R;
  /**
   * Reads the settings specific to this kind, and creates the children.
   * @returns false if the configuration is invalid, which is logged
   */
  unpack(resource: R, build: Build): boolean;
}

const MAX_INSTANCES = 65_536;

/**
 * Rejects an instance count so large that it must be a typing error.
 * @throws CibError
 */
export function checkInstances(id: string, count: number): void {
  if (count > MAX_INSTANCES) {
    throw new CibError('unpack_error', `${id} has ${count} instances configured; the limit is ${MAX_INSTANCES}`);
  }
}
