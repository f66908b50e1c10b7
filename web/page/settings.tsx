import { shellLine } from '../../lib/os/processes/shell-line.js';
import type { Configured } from '../queries/configured.js';
import { isFenceAgent } from '../view/agent.js';
import { metaOptionsOf } from '../view/meta-options.js';
import type { ResourceView } from '../view/view.js';
import { useCommands } from './change.js';
import { Operations } from './operations.js';
import { PairForm } from './pair-form.js';
import { changedParameters, fieldsOf, ParameterFields, useAgent } from './parameters.js';
import { useQuery } from './query.js';
import { useMay } from './rights.js';

interface Props {
  readonly resource: string;
  readonly kind: ResourceView['kind'];
  /** The settings are reloaded when this changes. */
  readonly revision: string | undefined;
}

/** The forms for a resource's parameters, operations and meta attributes. An open draft gives their values. */
export function Settings({ resource, kind, revision }: Props) {
  const run = useCommands();
  const may = useMay();
  const found = useQuery<Configured>(`configured?id=${encodeURIComponent(resource)}`, [revision]);
  if (typeof found !== 'object') return null;
  const noun = isFenceAgent(found.agent) ? 'stonith' : 'resource';
  const title = `Meta attributes of ${resource}`;
  return (
    <>
      <Parameters noun={noun} resource={resource} found={found} />
      {/* Another host may run a release that does not list the operations. */}
      {found.agent && found.operations && <Operations noun={noun} resource={resource} operations={found.operations} />}
      <section aria-label={title}>
        <h3>{title}</h3>
        <PairForm
          known={metaOptionsOf(kind)}
          values={found.meta}
          isReadOnly={!may('meta', resource)}
          onChange={(changed) => run(shellLine([noun, 'meta', resource, ...changed]))}
        />
      </section>
    </>
  );
}

interface ParametersProps {
  readonly noun: string;
  readonly resource: string;
  readonly found: Configured;
}

function Parameters({ noun, resource, found: { agent: name, parameters: values } }: ParametersProps) {
  const run = useCommands();
  const may = useMay();
  const agent = useAgent(name ?? '');
  if (name === undefined ? Object.keys(values).length === 0 : agent === undefined) return null;
  const known = typeof agent === 'object' ? agent.parameters : [];
  // pcs cannot set the parameters of a group or clone.
  const isReadOnly = name === undefined || !may('parameters', resource);
  const isKnown = (word: string): boolean =>
    word.endsWith('=') || known.some((each) => [each.name, ...(each.aliases ?? [])].includes(word.replace(/=.*/s, '')));
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const changed = changedParameters(new FormData(event.currentTarget as HTMLFormElement), values);
    // pcs refuses what the metadata lacks, even if it is set already. The preview still verifies the result.
    const force = typeof agent === 'object' && changed.every(isKnown) ? [] : ['--force'];
    if (changed.length > 0) run(shellLine([noun, 'update', resource, ...changed, ...force]));
  };
  return (
    <section aria-label={`Parameters of ${resource}`}>
      <h3>Parameters</h3>
      {typeof agent === 'string' && <p class="problem">{agent}</p>}
      {/* Not validated, because a required parameter may come from a template or another set. */}
      <form key={JSON.stringify([resource, values])} noValidate class="fields" onSubmit={submit}>
        <ParameterFields parameters={fieldsOf(known, values)} values={values} isReadOnly={isReadOnly} />
        {!isReadOnly && (
          <div class="actions">
            <button type="submit">Preview changes</button>
          </div>
        )}
      </form>
    </section>
  );
}
