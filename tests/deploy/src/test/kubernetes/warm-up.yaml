# Adds the WarmUp class of the warm-up ConfigMap to a sample.
spec:
  template:
    spec:
      containers:
        - name: node
          env:
            - name: LOADER_PATH
              value: /warm-up
            - name: SPRING_MAIN_SOURCES
              value: io.rpcnet.deploy.kubernetes.WarmUp
          command: [/java, -cp, /application.jar, org.springframework.boot.loader.launch.PropertiesLauncher]
          volumeMounts:
            - name: warm-up
              mountPath: /warm-up/io/rpcnet/deploy/kubernetes
      volumes:
        - name: warm-up
          configMap:
            name: warm-up
