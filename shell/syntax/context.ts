import { OP_DEFAULTS, PRIMITIVE } from '../../lib/editing/objects.js';
import type { Workspace } from '../../lib/editing/workspace.js';
import type { ParseContext } from './kind.js';
import { ConfigurationPrinter, mayBeTextOf } from './printer.js';
import { vocabularyOf } from './vocabulary.js';

/** Caches provider lookups, which read directories. A configuration may name one agent thousands of times. */
function memoized(provider: (type: string) => string): (type: string) => string {
  const providers = new Map<string, string>();
  return (type) => {
    if (!providers.has(type)) providers.set(type, provider(type));
    return providers.get(type) as string;
  };
}

/** The parse context for statements that are added to a workspace. */
export const parseContextFor = (
  workspace: Workspace,
  /** Finds the provider of an OCF agent that was named by its type alone. */
  provider: (type: string) => string = () => 'heartbeat',
  /** Use Promoted and Unpromoted if the schema supports them. */
  modern = false,
): ParseContext => ({
  vocabulary: vocabularyOf(workspace.cib.get('validate-with'), modern),
  provider: memoized(provider),
  nodes: () => workspace.nodes,
  primitive(id) {
    const found = workspace.findResource(id);
    return found?.kind === PRIMITIVE ? found.element : undefined;
  },
  currentTexts() {
    let printer: ConfigurationPrinter | undefined;
    return (kind, id, statement) => {
      const object = workspace.findAs(kind, id);
      if (!object) return undefined;
      if (!printer && !mayBeTextOf(object, statement, workspace.nodes.length)) return undefined;
      printer ??= new ConfigurationPrinter(workspace.cib);
      return printer.textOf(object);
    };
  },
  isOperationDefaults: (id) => workspace.findResource(id)?.kind === OP_DEFAULTS,
});
