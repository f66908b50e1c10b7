import { useEffect, useState } from 'preact/hooks';
import { PRIMITIVE_META } from '../../cib/options/primitive.js';
import { quoteWords } from '../../lib/command/quote.js';
import type { Configured } from '../queries/configured.js';
import { useCommands } from './change.js';
import { Operations } from './operations.js';
import { PairForm } from './pair-form.js';
import { changedParameters, ParameterFields, useAgent } from './parameters.js';
import { get } from './request.js';

interface Props {
  readonly resource: string;
  /** The settings are reloaded when this changes. */
  readonly revision: string | undefined;
}

/** The forms for a resource's parameters, operations and meta attributes. */
export function Settings({ resource, revision }: Props) {
  const run = useCommands();
  const [found, setFound] = useState<Configured>();
  useEffect(() => {
    get<Configured>(`configured?id=${encodeURIComponent(resource)}`).then(setFound, () => setFound(undefined));
  }, [resource, revision]);
  if (!found) return null;
  const noun = found.agent?.startsWith('stonith:') ? 'stonith' : 'resource';
  const title = `Meta attributes of ${resource}`;
  return (
    <>
      <Parameters noun={noun} resource={resource} found={found} />
      {/* Another host may run a release that does not list the operations. */}
      {found.agent && found.operations && <Operations noun={noun} resource={resource} operations={found.operations} />}
      <section aria-label={title}>
        <h3>{title}</h3>
        <PairForm
          known={PRIMITIVE_META.options}
          values={found.meta}
          onChange={(changed) => run(quoteWords([noun, 'meta', resource, ...changed]))}
        />
      </section>
    </>
  );
}

function Parameters({
  noun,
  resource,
  found,
}: {
  readonly noun: string;
  readonly resource: string;
  readonly found: Configured;
}) {
  const run = useCommands();
  const agent = useAgent(found.agent ?? '');
  if (agent === undefined) return null;
  if (typeof agent === 'string') return <p class="problem">{agent}</p>;
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const changed = changedParameters(new FormData(event.currentTarget as HTMLFormElement), found.parameters);
    if (changed.length > 0) run(quoteWords([noun, 'update', resource, ...changed]));
  };
  return (
    <section>
      <h3>Parameters</h3>
      {/* Not validated, because a required parameter may come from a template or another set. */}
      <form key={JSON.stringify([resource, found.parameters])} noValidate class="fields" onSubmit={submit}>
        <ParameterFields parameters={agent.parameters} values={found.parameters} />
        <button type="submit">Preview changes</button>
      </form>
    </section>
  );
}
