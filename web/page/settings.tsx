import type { Configured } from '../queries/configured.js';
import { metaOptionsOf } from '../view/meta-options.js';
import type { ResourceView } from '../view/view.js';
import { Operations } from './operations.js';
import { PairForm } from './pair-form.js';
import { fieldsOf, useAgent } from './parameters.js';
import { useQuery } from './query.js';
import { useMay } from './rights.js';
import { ValueForm } from './value-form.js';

interface Props {
  readonly resource: string;
  readonly kind: ResourceView['kind'];
  /** The settings are reloaded when this changes. */
  readonly revision: string | undefined;
}

/** The forms for a resource's parameters, operations and meta attributes. An open draft gives their values. */
export function Settings({ resource, kind, revision }: Props) {
  const may = useMay();
  const found = useQuery<Configured>(`configured?id=${encodeURIComponent(resource)}`, [revision]);
  if (typeof found !== 'object') return null;
  const title = `Meta attributes of ${resource}`;
  return (
    <>
      <Parameters resource={resource} found={found} />
      {/* Another host may run a release that does not list the operations. */}
      {found.agent && found.operations && <Operations resource={resource} found={found} />}
      <section aria-label={title}>
        <h3>{title}</h3>
        <UnderRules names={found.conditional?.meta} />
        <PairForm
          known={metaOptionsOf(kind)}
          values={found.meta}
          isReadOnly={!may('meta', resource)}
          object={resource}
          scope="meta"
          version={found.version}
        />
      </section>
    </>
  );
}

const UnderRules = ({ names = [] }: { readonly names: readonly string[] | undefined }) =>
  names.length === 0 ? null : (
    <p class="soft">
      Set by a rule: <b>{names.join(', ')}</b>. The fields have only the values without a rule; for the others, use
      “Edit as text”.
    </p>
  );

interface ParametersProps {
  readonly resource: string;
  readonly found: Configured;
}

function Parameters({ resource, found: { agent: name, parameters: values, conditional, version } }: ParametersProps) {
  const may = useMay();
  const agent = useAgent(name ?? '');
  if (name === undefined ? Object.keys(values).length === 0 : agent === undefined) return null;
  const known = typeof agent === 'object' ? agent.parameters : [];
  return (
    <section aria-label={`Parameters of ${resource}`}>
      <h3>Parameters</h3>
      <UnderRules names={conditional?.parameters} />
      {typeof agent === 'string' && <p class="problem">{agent}</p>}
      <ValueForm
        object={resource}
        scope="params"
        values={values}
        version={version}
        noun="parameters"
        fieldsFor={(shown) => fieldsOf(known, shown)}
        isReadOnly={!may('parameters', resource)}
      />
    </section>
  );
}
