/** XML attributes as fields of the JSON output, in which an unset one is null. */

import type { Element } from '../../../cib/xml/element.js';
import { currentRole } from '../validation/schema.js';
import { isSchemaTrue } from '../validation/values.js';

const field =
  <T>(convert: (value: string) => T) =>
  (element: Element, name: string): T | null => {
    const value = element.get(name);
    return value === undefined ? null : convert(value);
  };

export const text = field(String);
export const number = field(Number);
export const boolean = field(isSchemaTrue);
export const role = field(currentRole);
