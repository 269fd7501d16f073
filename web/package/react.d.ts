// Tells JSX of the element: `import 'dlq-lab/react'`. React 19 sets its properties, and listens by `ondlq-lab-step` and the like.
// It hydrates neither, so after server rendering use the component of `dlq-lab/react-client`.
import type { DetailedHTMLProps, HTMLAttributes } from 'react';
import type { LabAttributes, DlqLab, LabEvents } from './dlq-lab.js';

export * from './dlq-lab.js';

type Listeners = { [Name in keyof LabEvents as `on${Name}`]?: (event: LabEvents[Name]) => void };

declare module 'react' {
  namespace JSX {
    interface IntrinsicElements {
      'dlq-lab': Omit<DetailedHTMLProps<HTMLAttributes<DlqLab>, DlqLab>, 'lang'> & LabAttributes & Listeners;
    }
  }
}
