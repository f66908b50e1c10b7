import { accessOf } from '../../cib/acl/access.js';
import { needsAcl } from '../../cib/acl/acl.js';
import type { Cib } from '../../cib/document/cib.js';
import type { Editor } from '../../cib/document/editor.js';
import type { PerformEnv } from '../../cib/operations/environment.js';
import { ReferenceIndex } from '../../cib/references/index.js';
import { CibError } from '../../cib/result/error.js';
import type { SchemaFinding } from '../../cib/schema/finding.js';
import { type EditedElement, passesFastValidation, validatePartial } from '../../cib/schema/partial.js';
import { loadValidator, validateConfigured } from '../../cib/schema/validate.js';
import { isKnown, type SchemaName, versionOf } from '../../cib/schema/versions.js';
import { upgrade } from '../../cib/upgrade/upgrade.js';
import type { Element, Node } from '../../cib/xml/element.js';
import { PREVIOUS_READING } from '../../lib/os/previous-release.js';
import { checkStorable } from './storable.js';

/** Validates changes against the schema. Once the document is known to be valid, only edited elements are checked. */
export class Validation {
  /** Schema that the document is known to conform to. */
  private validatedSchema: string | undefined;
  /** Becomes `validatedSchema` when the checked change is committed. */
  private pendingSchema: string | undefined;
  private references: ReferenceIndex | undefined;

  constructor(private readonly cib: Cib) {}

  /** @throws CibError `schema_validation` with a line per finding */
  check(editor: Editor): void | Promise<void> {
    this.pendingSchema = undefined;
    if (editor.changesStatusOnly) return undefined;
    return this.checkConfiguration(editor);
  }

  /** Call when the last checked change has taken effect. */
  commit(): void {
    if (this.pendingSchema === undefined) return;
    this.validatedSchema = this.pendingSchema;
    this.pendingSchema = undefined;
    const version = isKnown(this.validatedSchema) ? versionOf(this.validatedSchema) : undefined;
    if (this.references) this.cib.unobserve(this.references);
    this.references = version === undefined ? undefined : ReferenceIndex.of(this.cib.root, version);
    if (this.references) this.cib.observe(this.references);
  }

  /** Validate the whole document next time, because it was replaced or rolled back. */
  reset(): void {
    this.validatedSchema = undefined;
  }

  private checkConfiguration(editor: Editor): void | Promise<void> {
    const { root, schema } = this.cib;
    if (!isKnown(schema) || schema !== this.validatedSchema) return this.checkWhole();
    const changes = [...changesOf(editor)];
    if (passesFastValidation(versionOf(schema), this.references, root, changes)) return undefined;
    return this.explain(schema, changes);
  }

  private async checkWhole(): Promise<void> {
    const { root, schema } = this.cib;
    throwIfInvalid(await validateConfigured(root));
    this.pendingSchema = schema;
  }

  /** Get the error messages from libxml2, which is loaded lazily because most daemons never need it. */
  private async explain(schema: SchemaName, changes: readonly EditedElement[]): Promise<void> {
    throwIfInvalid(validatePartial(await loadValidator(schema), this.references, this.cib.root, changes));
  }
}

function throwIfInvalid(findings: readonly SchemaFinding[]): void {
  if (findings.length === 0) return;
  const lines = findings.map(({ path, message }) => `${path}: ${message}`);
  throw new CibError('schema_validation', undefined, {}, lines);
}

function* changesOf(editor: Editor): Iterable<EditedElement> {
  const { modified, created, removed, reordered } = editor.changes();
  const isElement = (node: Node): node is Element => node.kind === 'element';
  for (const element of modified.keys()) yield { element };
  for (const node of created) if (isElement(node)) yield { element: node, deep: true };
  for (const { parent } of removed) yield { element: parent };
  for (const element of reordered) yield { element };
}

export function daemonEnvironment(validation: Validation, now: number, hasPreviousRelease = false): PerformEnv {
  const reading = hasPreviousRelease ? PREVIOUS_READING : 'value';
  return {
    now,
    reading,
    checkFeatureSet: true,
    checkStorable,
    validate: (_, editor) => validation.check(editor),
    access: (cib, origin) => (needsAcl(origin.user) ? accessOf(cib, origin, now, { reading }) : undefined),
    upgrade: async (root, schema) => {
      const { root: upgraded, failure } = await upgrade(root, schema === undefined ? {} : { to: schema });
      return { root: upgraded, error: failure };
    },
  };
}
