import { toXmlText } from '../../cib/xml/characters.js';
import { Element, Text } from '../../cib/xml/element.js';
import type { Shape } from '../../lib/shape/shape.js';
import { Elements } from './elements.js';

/** A valid XML name. */
const NAME = /^[A-Za-z_][\w.-]*$/;

/** Scalar members become attributes; lists and records become child elements. */
export function valueXml(name: string, value: unknown, shape: Shape | undefined): Element {
  if (value instanceof Elements) return new Element(name, {}, copies(value));
  const plain = shape?.kind === 'named' ? shape.of() : shape;
  if (Array.isArray(value)) {
    const lists = listsOf(plain);
    const items = lists.find(({ of }) => fits(of, value[0])) ?? lists[0];
    return new Element(
      name,
      {},
      value.map((each) => valueXml(items?.item ?? 'item', each, items?.of)),
    );
  }
  if (typeof value !== 'object' || value === null) return new Element(name, {}, [new Text(toXmlText(String(value)))]);
  const element = new Element(name);
  const entries = Object.entries(value).filter(([, each]) => each !== undefined);
  if (plain?.kind === 'byName') {
    for (const [key, each] of entries) element.append(entryXml(toXmlText(key), each, plain.of));
    return element;
  }
  const members = membersOf(plain, value);
  for (const [key, each] of entries) {
    if (each === null && members[key]?.nullable) continue;
    if (!NAME.test(key)) element.append(entryXml(toXmlText(key), each, members[key]));
    else if (typeof each !== 'object' || each === null) element.set(key, toXmlText(String(each)));
    else element.append(valueXml(key, each, members[key]));
  }
  return element;
}

/** A map key may not be a valid XML name, so it goes into an attribute. */
function entryXml(name: string, value: unknown, shape: Shape | undefined): Element {
  if (typeof value !== 'object' || value === null)
    return new Element('entry', { key: name, value: toXmlText(String(value)) });
  const element = valueXml('entry', value, shape);
  element.set('key', name);
  return element;
}

const choices = (shape: Shape | undefined): readonly Shape[] =>
  shape === undefined ? [] : shape.kind === 'either' ? shape.of.flatMap(choices) : [shape];

const listsOf = (shape: Shape | undefined) => choices(shape).filter((each) => each.kind === 'list');

/** The members of the alternative that matches the value. */
function membersOf(shape: Shape | undefined, value: object): Readonly<Record<string, Shape>> {
  const records = choices(shape).filter((each) => each.kind === 'object');
  return (records.find((each) => fits(each, value)) ?? records[0])?.members ?? {};
}

/** Whether the value is a record that has only members of the shape. */
const fits = (shape: Shape, value: unknown): boolean =>
  shape.kind === 'object' && value instanceof Object && Object.keys(value).every((key) => key in shape.members);

const copies = ({ list }: Elements): Element[] => list.map((element) => element.clone());

/** A command's result as the children of the XML document. */
export const resultOf = (value: unknown, shape: Shape | undefined): readonly Element[] =>
  value instanceof Elements ? copies(value) : [valueXml('result', value, shape)];
