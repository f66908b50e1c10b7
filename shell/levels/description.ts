import { maskedCopy } from '../../cib/options/secrets.js';
import type { Element } from '../../cib/xml/element.js';
import type { ConfiguredObject } from '../../lib/editing/objects.js';
import { describing, list, object, text, type ValueOf } from '../../lib/shape/shape.js';
import { ELEMENTS, Elements } from '../answer/elements.js';
import type { ConfigurationPrinter } from '../syntax/printer.js';

/** A configuration in structured output. */
export type DescribedConfiguration = ValueOf<typeof CONFIGURATION>;

export const DESCRIBED_OBJECTS = list(
  'object',
  object({
    id: text(),
    kind: text('Command that defines the object; xml for a whole CIB'),
    // In crm syntax, or in XML if that syntax cannot express it.
    text: text('The command'),
    definition: describing<Elements>({ ...ELEMENTS, about: 'The CIB element, in the generic element format' }),
  }),
);

export const CONFIGURATION = object({ objects: DESCRIBED_OBJECTS });

/** @param secret names of attributes whose values are not shown */
export const describeObjects = (
  printer: ConfigurationPrinter,
  objects: readonly ConfiguredObject[],
  secret?: RegExp,
): DescribedConfiguration => ({
  objects: objects.map((object) => {
    const element = maskedCopy(object.element, secret);
    return { id: object.id, kind: object.kind.name, text: printer.text(object), definition: new Elements([element]) };
  }),
});

/** A whole CIB as a single XML object. */
export const describeCib = (cib: Element, text: string): DescribedConfiguration => ({
  objects: [{ id: 'cib', kind: 'xml', text, definition: new Elements([cib]) }],
});

/** The XML rendering: the CIB elements themselves. */
export const definitions = ({ objects }: DescribedConfiguration): Element[] =>
  objects.flatMap(({ definition }) => definition.list.map((element) => element.clone()));
