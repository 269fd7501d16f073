// The links between the three views of one run: the diagram, the model checker and the 3D view.
import { type AddressOf, labLink } from '../../../ui/shell/lab-link.ts';
import type { Text } from '../../../ui/text/en.ts';

const VIEWS = ['lifecycle', 'check', 'walls'] as const;

type ViewName = (typeof VIEWS)[number];

/** Links to the views other than `current`. */
export const otherViews = (current: ViewName, link: string, way: AddressOf, text: Text): unknown[] =>
  VIEWS.filter((view) => view !== current).map((view) => labLink(view, text.lab.views[view], link, way));
