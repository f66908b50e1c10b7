import { OUTCOME_OUTPUT } from '../../lib/outcome/outcome.js';
import { either, type Shape } from '../../lib/shape/shape.js';
import { PREVIEW } from '../plan/preview.js';
import { REASONS } from './reason.js';

/** A JSON Schema, draft 2020-12. */
export type JsonSchema = Readonly<Record<string, unknown>>;

const DIALECT = 'https://json-schema.org/draft/2020-12/schema';

/** The `$id` of a command's schema. */
export const schemaId = (command: string): string => `urn:metronome:crm:${command.replaceAll(' ', ':')}`;

/** The schema of the document that a command prints under `-o json`. */
export function documentSchema(command: string, summary: string, own: Shape | undefined, mayEdit = false): JsonSchema {
  const preview = { ...PREVIEW.output, about: 'The plan of a dry run' };
  const output = mayEdit ? (own ? either(own, preview) : preview) : own;
  const definitions: Record<string, JsonSchema> = {};
  const result = output && schemaOf(output, definitions);
  return {
    $schema: DIALECT,
    $id: schemaId(command),
    title: `crm ${command}`,
    description: summary,
    ...record(
      {
        'api-version': { type: 'string', description: 'Output API version' },
        request: { type: 'string', description: 'The command line' },
        changed: { type: 'boolean', description: 'Whether an editing command changed the CIB or the staged edits' },
        ...(result && {
          result: { ...result, description: output.about ?? 'Absent if the command fails without a result' },
        }),
        plan: schemaOf(
          {
            ...PREVIEW.output,
            about: 'The plan that --if-plan or --no-interrupt has refused, or that of a command on nodes',
          },
          definitions,
        ),
        outcome: schemaOf(OUTCOME_OUTPUT, definitions),
        messages: {
          type: 'array',
          description: 'Informational messages and warnings',
          items: record({ level: { enum: ['warning', 'info'] }, text: { type: 'string' } }, ['level', 'text']),
        },
        findings: {
          type: 'array',
          description: 'Those of the messages and errors that verification has found',
          items: record(
            {
              level: { enum: ['error', 'warning', 'info'] },
              text: { type: 'string' },
              code: { type: 'string' },
              object: { type: 'string', description: 'The id of the object at fault' },
            },
            ['level', 'text', 'code'],
          ),
        },
        status: {
          ...record(
            {
              code: { type: 'integer', description: 'Exit status' },
              message: { type: 'string' },
              reason: { enum: REASONS, description: 'Why the command failed; absent on success' },
              errors: { type: 'array', items: { type: 'string' } },
            },
            ['code', 'message'],
          ),
        },
      },
      ['api-version', 'request', 'status'],
    ),
    ...(Object.keys(definitions).length > 0 && { $defs: definitions }),
  };
}

const record = (properties: Readonly<Record<string, unknown>>, required: readonly string[]): JsonSchema => ({
  type: 'object',
  properties,
  ...(required.length > 0 && { required }),
  additionalProperties: false,
});

/** Named shapes are added to `definitions` once, and referenced. */
function schemaOf(shape: Shape, definitions: Record<string, JsonSchema>): JsonSchema {
  const about = shape.about === undefined ? {} : { description: shape.about };
  if (shape.nullable) {
    const plain = schemaOf({ ...shape, nullable: false, about: undefined }, definitions);
    return { ...about, anyOf: [plain, { type: 'null' }] };
  }
  switch (shape.kind) {
    case 'text':
      return { type: 'string', ...(shape.values && { enum: shape.values }), ...about };
    case 'number':
      return { type: 'number', ...about };
    case 'flag':
      return { type: 'boolean', ...about };
    case 'anything':
      return about;
    case 'list':
      return { type: 'array', ...about, items: schemaOf(shape.of, definitions) };
    case 'byName':
      return { type: 'object', ...about, additionalProperties: schemaOf(shape.of, definitions) };
    case 'either':
      return { ...about, anyOf: shape.of.map((each) => schemaOf(each, definitions)) };
    case 'object': {
      const members = Object.entries(shape.members);
      const properties = Object.fromEntries(members.map(([name, each]) => [name, schemaOf(each, definitions)]));
      const required = members.filter(([, { optional }]) => !optional).map(([name]) => name);
      return { ...record(properties, required), ...about };
    }
    case 'named':
      if (!(shape.name in definitions)) {
        definitions[shape.name] = {};
        definitions[shape.name] = schemaOf(shape.of(), definitions);
      }
      return { $ref: `#/$defs/${shape.name}`, ...about };
  }
}
