// What other labs may use of the delivery lab.
export { DeliveryEngine } from './delivery-client.ts';
export { keyName } from './diagram/steps.ts';
