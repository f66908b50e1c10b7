import { ShieldCheck } from 'lucide-preact';
import { CLUSTER_OPTIONS } from '../../cib/options/cluster.js';
import type { ConfiguredProperties } from '../queries/configured.js';
import type { AccessView, ClusterView, Pair } from '../view/view.js';
import { Card, Empty, Pairs } from './card.js';
import { PairForm } from './pair-form.js';
import { useQuery } from './query.js';
import { useMay } from './rights.js';
import { TextLink } from './text-link.js';

function PropertyForm({ revision }: { readonly revision: string }) {
  const found = useQuery<ConfiguredProperties>('properties', [revision]);
  if (typeof found !== 'object') return <p class="soft">{found ?? 'Loading …'}</p>;
  return <PairForm known={CLUSTER_OPTIONS.options} object="property" scope="" {...found} isReadOnly={false} />;
}

/** The cluster properties, the defaults and the ACLs. */
export function ClusterSettings({ view }: { readonly view: ClusterView }) {
  const may = useMay();
  const [summary] = view.summary;
  if (!summary) return null;
  const { options, resourceDefaults, operationDefaults, access } = summary;
  return (
    <div class="columns">
      <Card title="Cluster properties">
        <div class="inside">
          <Pairs pairs={options} />
          {may('properties') && (
            <details>
              <summary>Edit cluster properties</summary>
              <PropertyForm revision={summary.revision} />
            </details>
          )}
        </div>
      </Card>
      <div>
        <Defaults title="Resource defaults" pairs={resourceDefaults} at={/^rsc_defaults /m} />
        <Defaults title="Operation defaults" pairs={operationDefaults} at={/^op_defaults /m} />
        <Access access={access} />
      </div>
    </div>
  );
}

const Defaults = ({
  title,
  pairs,
  at,
}: {
  readonly title: string;
  readonly pairs: readonly Pair[];
  readonly at: RegExp;
}) => (
  <Card title={title} actions={<TextLink at={at} />}>
    <div class="inside">{pairs.length === 0 ? <p class="soft">None are set.</p> : <Pairs pairs={pairs} />}</div>
  </Card>
);

const Access = ({ access: { isEnabled, roles, holders } }: { readonly access: AccessView }) => (
  <Card
    title="Access control"
    note={isEnabled ? 'ACLs are enabled' : 'ACLs are disabled'}
    actions={<TextLink action="acls" at={/^(role|acl_target|acl_group) /m} />}
  >
    {roles.length + holders.length === 0 ? (
      <Empty icon={ShieldCheck} title="No ACL roles or users">
        <p>A role lists what its users may read and change.</p>
      </Empty>
    ) : (
      <div class="inside">
        <h3>Roles</h3>
        <Pairs pairs={roles} />
        <h3>Users and groups</h3>
        <Pairs pairs={holders} />
      </div>
    )}
  </Card>
);
