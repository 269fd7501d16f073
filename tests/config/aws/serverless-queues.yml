Resources:
  Orders:
    Type: AWS::SQS::Queue
    Properties:
      QueueName: ${self:service}-orders
      VisibilityTimeout: ${self:custom.visibility}
