import type { Element } from './element.js';

/** Where an element is, as Pacemaker writes it: `/cib/configuration/resources/primitive[@id='vip']`. */
export const pathOf = (element: Element): string =>
  (element.parent ? pathOf(element.parent) : '') + formatStep(element.name, element.id);

/** One step of a path, with its leading slash. */
export function formatStep(name: string, id: string | undefined): string {
  return id === undefined ? `/${name}` : `/${name}[@id='${id}']`;
}

/** Identifies an element among its siblings. Names contain no slash, and an empty id counts as an id. */
export const siblingKey = ({ name, id }: Element): string => (id === undefined ? name : `${name}/${id}`);
