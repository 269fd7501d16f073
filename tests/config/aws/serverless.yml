service: shop
provider:
  name: aws
  stage: ${opt:stage, 'dev'}
  timeout: ${self:custom.timeouts.${sls:stage}}
params:
  default:
    batch: 20
custom:
  timeouts: { dev: 40, prod: 90 }
  visibility: ${env:VISIBILITY, 240}
functions:
  ship:
    handler: ship.handle
    events:
      - sqs:
          arn: arn:aws:sqs:${aws:region}:${aws:accountId}:${self:service}-orders
          batchSize: ${param:batch}
  notify:
    handler: notify.handle
    events:
      - sns: alerts
  sweep:
    handler: sweep.handle
    events:
      - schedule: rate(1 hour)
constructs:
  emails:
    type: queue
    maxRetries: 1
    worker: { handler: emails.handle, timeout: 10 }
resources:
  - ${file(./serverless-queues.yml)}
