import { checkReferences } from '../references/check.js';
import { CibError } from '../result/error.js';
import type { Element } from '../xml/element.js';
import { type Acceptance, accept } from './accept.js';
import type { SchemaFinding } from './finding.js';
import { loadLibxml } from './libxml.js';
import { isKnown, type SchemaName, type Version, versionOf } from './versions.js';

/** Checks documents against one schema. Findings are worded by libxml2, which Pacemaker prints. */
export interface Validator {
  readonly schema: SchemaName;
  /** Validates a whole CIB. References are checked only if the structure is valid. */
  validate(root: Element): SchemaFinding[];
  /** Validates the structure, without references. */
  validateStructure(root: Element): SchemaFinding[];
}

const validators = new Map<SchemaName, Promise<Validator>>();

/** The cached validator for a schema. It loads libxml2 first, so that validation is synchronous. */
export function loadValidator(schema: SchemaName): Promise<Validator> {
  let loading = validators.get(schema);
  if (!loading) {
    const version = versionOf(schema);
    loading = version === undefined ? Promise.resolve(ACCEPT_ALL) : compile(schema, version);
    validators.set(schema, loading);
  }
  return loading;
}

/** Validate a CIB against a schema. Loads libxml2 only if fast validation fails. */
export async function validateAgainst(schema: SchemaName, root: Element): Promise<readonly SchemaFinding[]> {
  const version = versionOf(schema);
  const quick = version === undefined ? [] : validateQuickly(root, version);
  return quick ?? (await loadValidator(schema)).validate(root);
}

/** Validates one document against successive versions, reusing a result for all versions that it covers. */
export class Validation {
  private last: { readonly root: Element; readonly acceptance: Acceptance } | undefined;

  async against(schema: SchemaName, root: Element): Promise<readonly SchemaFinding[]> {
    const version = versionOf(schema);
    if (version === undefined) return [];
    if (this.last?.root === root && this.last.acceptance.covers(version)) return [];
    const acceptance = accept(root, version);
    this.last = acceptance.valid && acceptance.sound ? { root, acceptance } : undefined;
    return this.last ? [] : validateAgainst(schema, root);
  }
}

/**
 * Validate a CIB against the schema it names.
 * @throws CibError `schema_validation` if `validate-with` is missing or unknown
 */
export async function validateConfigured(root: Element): Promise<readonly SchemaFinding[]> {
  const name = root.get('validate-with');
  if (!isKnown(name)) {
    const fault = name === undefined ? 'missing' : 'unknown';
    throw new CibError(
      'schema_validation',
      `Cannot validate CIB with ${fault} validate-with (manually edit to use a known schema)`,
      { line: root.line },
    );
  }
  return validateAgainst(name, root);
}

const ACCEPT_ALL: Validator = { schema: 'none', validate: () => [], validateStructure: () => [] };

/** The unresolved references of a document that passes fast validation; undefined if libxml2 must decide. */
function validateQuickly(root: Element, version: Version): readonly SchemaFinding[] | undefined {
  const { valid, sound } = accept(root, version);
  if (!valid) return undefined;
  return sound ? [] : unresolvedReferences(root, version);
}

function unresolvedReferences(root: Element, version: Version): readonly SchemaFinding[] | undefined {
  const { duplicates, unresolved } = checkReferences(root, version);
  return duplicates.length > 0 ? undefined : unresolved;
}

async function compile(schema: SchemaName, version: Version): Promise<Validator> {
  const validateWithLibxml = await loadLibxml(version);
  return {
    schema,
    validateStructure: (root) => (accept(root, version).valid ? [] : validateWithLibxml(root)),
    validate: (root) => {
      const quick = validateQuickly(root, version);
      if (quick) return [...quick];
      const structural = validateWithLibxml(root);
      return structural.length > 0 ? structural : [...checkReferences(root, version).unresolved];
    },
  };
}
