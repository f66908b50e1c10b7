/** What a host command of 0.8.0 added to a fence device of two nodes. */
export const STORED_DELAYS = `<instance_attributes id="two-node-race-f-instance_attributes">
  <nvpair id="two-node-race-f-pcmk_delay_base-host_15s" name="pcmk_delay_base" value="host:15s"/></instance_attributes>
  <meta_attributes id="two-node-race-f-meta_attributes">
  <nvpair id="two-node-race-f-priority-0" name="priority" value="0"/></meta_attributes>`;
