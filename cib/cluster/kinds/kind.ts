import { CibError } from '../../result/error.js';
import type { Element } from '../../xml/element.js';
import type { Resource, ResourceBase } from '../model/resource.js';

/**
 * Makes the resource of an element, as a part of another.
 * @param instance number of an instance of a clone, for it and all inside it
 * @returns undefined if its configuration cannot be used, which is logged
 */
export type Build = (element: Element, parent: Resource, instance?: string) => Resource | undefined;

/** How a kind of resource is read from its element. */
export interface KindReader<R extends Resource = Resource> {
  /** A resource of this kind, of what all kinds have in common and the defaults of its own. */
  create(base: ResourceBase): R;
  /**
   * Read what this kind has of its own, and make the resources inside it.
   * @returns false if the configuration cannot be used, which is logged
   */
  unpack(resource: R, build: Build): boolean;
}

const MOST_INSTANCES = 65_536;

/**
 * Refuse to make more instances than any cluster could run: that is a slip of the keyboard.
 * @throws CibError
 */
export function checkInstances(id: string, count: number): void {
  if (count > MOST_INSTANCES) {
    throw new CibError('unpack_error', `${id} has ${count} instances configured; the limit is ${MOST_INSTANCES}`);
  }
}
